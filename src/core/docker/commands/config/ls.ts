import type { Config } from '../../../api/wire/config.ts';
import { dataColumns, listCommand } from '../swarm-data.ts';

export const configColumns = dataColumns<Config>();

export const ls = listCommand('config', configColumns, ['ID', 'Name', 'CreatedAt', 'UpdatedAt']);
