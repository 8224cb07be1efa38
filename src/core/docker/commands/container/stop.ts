import { stopCommand } from './stop-command.ts';

export const stop = stopCommand('stop', 'Stop one or more running containers');
