export { runServer } from '../common/databases/server-program.ts';
export { runClient } from './client.ts';
export { mariaServer, mysqlServer } from './startup.ts';
export { runAdmin, runHealthcheck, runShow } from './tools.ts';
