import type { Config } from '../../../api/wire/config.ts';
import { dataColumns, listCommand } from '../secrets-configs.ts';

export const configColumns = dataColumns<Config>();

export const ls = listCommand('config', configColumns, ['ID', 'Name', 'CreatedAt', 'UpdatedAt']);
