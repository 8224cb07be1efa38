import { stopCommand } from './stopping.ts';

export const stop = stopCommand('stop', 'Stop one or more running containers');
