export { runServer } from '../common/databases/server-program.ts';
export { runPsql } from './psql.ts';
export { postgresServer } from './startup.ts';
export { runCreatedb, runDropdb, runIsReady } from './tools.ts';
