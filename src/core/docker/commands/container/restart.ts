import { stopCommand } from './stop-command.ts';

export const restart = stopCommand('restart', 'Restart one or more containers');
