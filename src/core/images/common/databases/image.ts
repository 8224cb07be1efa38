import type { ImageSource } from '../../../engine/images/source.ts';
import type { ContainerProgram } from '../../../engine/runtime/program.ts';
import type { Service } from '../../catalog/server.ts';

export const SERVER_SIGNALS: ContainerProgram['handles'] = ['SIGTERM', 'SIGINT', 'SIGQUIT', 'SIGHUP'];

/** '16.4' of '16.4-alpine3.20'. A tag that only names a distribution means the latest version. */
export function numberOf({ facts, version }: Service): string {
	return /^\d+(\.\d+)*/.exec(version)?.[0] ?? /\blatest=([\d.]+)/.exec(facts.tags)?.[1] ?? '9.6';
}

/** Adds programs. They're listed first, and replace those of the same name. */
export function withPrograms(image: ImageSource, programs: ImageSource['programs']): ImageSource {
	return { ...image, programs: { ...programs, ...image.programs, ...programs } };
}
