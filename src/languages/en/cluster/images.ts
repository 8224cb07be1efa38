import { imageName, shortDigest } from '../../../core/view/text/names.ts';
import type { ImageName } from '../../../core/trace-events.ts';
import type { Sentences } from '../../narration/explain.ts';
import type { RegistryMark } from '../../../core/view/replicas/images.ts';
import { count } from './phrases.ts';

export const images = {
	title: 'Images',
	none: 'No images',
	digest: 'Digest',
	/** Shown instead of a digest for an image that hasn't been pushed. */
	notPushed: 'not pushed',
	more: (n: number): string => `and ${n} more`,
	registry: 'Registry',
	where: ({ name, machine }: RegistryMark): string => (machine === '' ? name : `${name} on ${machine}`),
	label: (image: ImageName, where: string): string =>
		`${where} has the image ${imageName(image)}, ${image.digest === '' ? "which hasn't been pushed" : `with digest ${shortDigest(image)}`}.`,
	behind: ({ service, image }: RegistryMark['behind'][number]): string =>
		`${service} is running @${shortDigest(image)}, not the registry's ${image.tag}.`,
	head: ['Image', 'Where', 'Digest']
};

export const imageEvents: Pick<Sentences, 'image.list' | 'image.registry' | 'image.transfer'> = {
	'image.list': ({ where, images }) => `${where} has ${count(images.length, 'image')}`,
	'image.registry': ({ images }) => `the registry has ${count(images.length, 'tag')}`,
	'image.transfer': ({ where, how, image }) =>
		`${where} ${how} ${imageName(image)} (digest ${shortDigest(image)}) ${how === 'pushed' ? 'to' : 'from'} the registry`
};
