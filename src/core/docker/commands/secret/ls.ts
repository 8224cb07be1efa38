import type { Secret } from '../../../api/wire/secret.ts';
import { dataColumns, listCommand } from '../secrets-configs.ts';

export const secretColumns = dataColumns<Secret>([
	{ name: 'Driver', header: 'DRIVER', value: ({ object }) => object.Spec.Driver?.Name ?? '' }
]);

export const ls = listCommand('secret', secretColumns, ['ID', 'Name', 'Driver', 'CreatedAt', 'UpdatedAt']);
