/** The statements that create Quorate's user with these grants, each as `PRIVILEGES ON OBJECTS`. */
export const loginWith = (...grants: readonly string[]): string =>
  [
    "CREATE USER quorate IDENTIFIED BY 'PASSWORD' WITH MAX_USER_CONNECTIONS 10;",
    ...grants.map((grant) => `GRANT ${grant} TO quorate;`),
  ].join('\n');
