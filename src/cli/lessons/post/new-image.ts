// Posts update their services to images that they've made up.
import type { Snapshot } from '../../../core/lesson/snapshot/snapshot.ts';

export const NEW_IMAGE = /(?<=service update\s[^]*--image[ =])(?:<[^>]*>|\S)+/;

export const withoutTag = (image: string): string => image.replace(/:[^/]*$/, '');

/** Another version of the image of the service that a command updates. Most official images have these two tags. */
export function otherImage(command: string, { services }: Snapshot): string | undefined {
	const name = command
		.replace(NEW_IMAGE, '')
		.split(/\s+/)
		.findLast((word) => Object.hasOwn(services, word));
	const image = name && services[name]!.image;
	return image && `${withoutTag(image)}:${image.endsWith(':latest') ? 'alpine' : 'latest'}`;
}

/** Whether an image's name, or the text around it, says that it's meant to go wrong. */
export const isTrap = (text: string): boolean =>
	/bad|broken|exist|invalid|wrong|fail|fake|bogus|missing|nosuch|typo|roll(?:ing)? ?back|回滚|不存在/i.test(text);
