import { UnknownCheck } from '#components/shell/unknown.tsx';

export default function CheckNotFound() {
  return <UnknownCheck />;
}
