export const login = { user: 'AUTH {username} {password}\r\n', password: 'AUTH {password}\r\n' } as const;
