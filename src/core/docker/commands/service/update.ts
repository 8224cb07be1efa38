import { exactArgs, type Command } from '../../command.ts';
import { CliError } from '../../errors.ts';
import type { ServiceUpdateResponse } from '../../../api/wire/service.ts';
import { fetchService } from './fetch.ts';
import { pinImage, registryAuth, tagImage } from './image-pin.ts';
import { waitForService } from './progress.ts';
import { sharedFlags } from './shared-flags.ts';
import { updateSpec } from './spec-update.ts';
import { UPDATE_FLAGS } from './update-flags.ts';

export const update: Command = {
	path: 'service update',
	use: '[OPTIONS] SERVICE',
	short: 'Update a service',
	flags: [...sharedFlags('update'), ...UPDATE_FLAGS],
	args: exactArgs(1),
	completes: 'service',
	*run(context) {
		const name = context.args[0]!;
		const { flags } = context;
		const service = yield* fetchService(context, name);
		const rollback = flags.bool('rollback');
		if (rollback) {
			const allowed = ['rollback', 'detach', 'quiet'];
			if (flags.given.some((flag) => !allowed.includes(flag))) {
				throw new CliError('other flags may not be combined with --rollback');
			}
		}
		yield* updateSpec(context, service.Spec);
		const auth = registryAuth(context, service.Spec);
		const warning =
			flags.changed('image') && !flags.bool('no-resolve-image') && context.era.capabilities.pinsUpdates
				? yield* pinImage(context, service.Spec, auth)
				: undefined;
		if (context.era.capabilities.pinsDigests) tagImage(service.Spec);
		const response = yield* context.engine.post<ServiceUpdateResponse>(
			`/services/${service.ID}/update`,
			{
				version: String(service.Version.Index),
				registryAuthFrom: flags.bool('with-registry-auth') ? undefined : 'spec',
				rollback: rollback ? 'previous' : undefined
			},
			service.Spec,
			auth
		);
		for (const text of [...(response.Warnings ?? []), ...(warning === undefined ? [] : [warning])])
			yield* context.warn(text);
		yield* context.printLine(name);
		if (context.waitsForTasks) yield* waitForService(context, name, flags.bool('quiet'));
		return 0;
	}
};
