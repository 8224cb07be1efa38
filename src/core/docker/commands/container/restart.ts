import { stopCommand } from './stopping.ts';

export const restart = stopCommand('restart', 'Restart one or more containers');
