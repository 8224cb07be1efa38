export { runServer } from '../common/databases/server-program.ts';
export { runMongosh } from './mongosh.ts';
export { mongoServer } from './startup.ts';
