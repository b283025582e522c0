// All tabs of a browser share one live stream, because browsers allow only a few connections per host. Every tab gets every frame. When
// a tab joins, the stream is reopened, since only its first frame is a complete snapshot.
const ports = new Map();
let source = null;
let lang = 'en';
let lastEventId = null;
let retry = 0;
const REJECTED_RETRY_MS = 10_000;

const send = (message) => {
  for (const port of ports.keys()) port.postMessage(message);
};

const close = () => {
  clearTimeout(retry);
  source?.close();
};

const open = () => {
  close();
  const resume = lastEventId === null ? '' : `&lastEventId=${lastEventId}`;
  // Relative to this file, which may be below a sub-path.
  const mine = new EventSource(`api/stream?scope=overview,brief&lang=${lang}${resume}`);
  source = mine;
  mine.onerror = () => {
    if (mine !== source) return;
    // Browsers reconnect after a lost connection, but not after an error status.
    const rejected = mine.readyState === EventSource.CLOSED;
    send({ kind: rejected ? 'rejected' : 'lost' });
    if (rejected) retry = setTimeout(open, REJECTED_RETRY_MS);
  };
  for (const kind of ['snapshot', 'delta', 'events'])
    mine.addEventListener(kind, (event) => {
      if (mine !== source) return;
      if (event.lastEventId !== '') lastEventId = event.lastEventId;
      send({ kind, data: event.data });
    });
};

const drop = (port) => {
  ports.delete(port);
  if (ports.size > 0) return;
  close();
  source = null;
};

// Remove tabs that closed without sending `leave`: they no longer send `join` or `here`.
setInterval(() => {
  for (const [port, seenAt] of ports) if (Date.now() - seenAt > 180_000) drop(port);
}, 30_000);

onconnect = (connection) => {
  const port = connection.ports[0];
  port.onmessage = ({ data }) => {
    if (data.kind === 'leave') return drop(port);
    ports.set(port, Date.now());
    if (data.kind !== 'join') return;
    if (data.lang !== undefined) lang = data.lang;
    open();
  };
};
