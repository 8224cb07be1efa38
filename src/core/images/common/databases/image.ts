import type { ImageSource } from '../../../engine/images/source.ts';
import type { ContainerProgram } from '../../../engine/runtime/program.ts';
import type { MainProgram } from '../../catalog/server.ts';

export const SERVER_SIGNALS: ContainerProgram['handles'] = ['SIGTERM', 'SIGINT', 'SIGQUIT', 'SIGHUP'];

/**
 * Returns the numeric version, such as '16.4' for '16.4-alpine3.20'. A tag without a number means the latest version.
 */
export function versionNumber({ facts, version }: MainProgram): string {
	return /^\d+(\.\d+)*/.exec(version)?.[0] ?? /\blatest=([\d.]+)/.exec(facts.tags)?.[1] ?? '9.6';
}

/**
 * Returns a copy of the image with `programs` added. They come first in key order, and replace programs of the same
 * name.
 */
export function withPrograms(image: ImageSource, programs: ImageSource['programs']): ImageSource {
	return { ...image, programs: { ...programs, ...image.programs, ...programs } };
}
