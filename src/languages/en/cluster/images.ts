import { imageName, shortDigest } from '../../../core/view/text/names.ts';
import type { ImageName } from '../../../core/trace-events.ts';
import type { Sentences } from '../../narration/explain.ts';
import type { LoginMark, RegistryMark } from '../../../core/view/replicas/images.ts';
import { count } from './phrases.ts';

export const images = {
	title: 'Images',
	none: 'No images',
	/** Follows the name of an image whose tag has been pushed again. */
	age: { old: 'old', new: 'new' },
	/** Shown instead of a digest for an image that hasn't been pushed. */
	notPushed: 'not pushed',
	local: 'built here',
	more: (n: number): string => `and ${n} more`,
	registry: 'Registry',
	registryOn: (machine: string): string => `Registry on ${machine}`,
	where: ({ name, machine }: RegistryMark): string => (machine === '' ? name : `${name} on ${machine}`),
	label: (image: ImageName, where: string): string =>
		`${where} has the image ${imageName(image)}, ${image.digest === '' ? "which hasn't been pushed" : `with digest ${shortDigest(image)}`}.`,
	behind: ({ service, image }: RegistryMark['behind'][number]): string =>
		`${service} is still running the old :${image.tag}.`,
	/** Says why new tasks of a service still get the old image: on its card, and as a sentence. */
	pinned: "pinned to the old image's digest",
	pinnedSentence: (service: string): string =>
		`${service} is pinned to the old image's digest, so its new tasks run that image too.`,
	needsLogin: 'needs a password',
	/** Says if a service that uses a private registry carries its password. */
	user: (service: string, hasLogin: boolean): string => `${service} ${hasLogin ? 'has the' : 'has no'} password`,
	/** Returns alternative labels for a password on a machine, longest first. */
	login: ({ registry, service }: LoginMark): string[] =>
		service ? [`password from ${service}`, 'has a password'] : [`logged in to ${registry}`, 'logged in'],
	loginSentence: ({ machine, registry, service }: LoginMark): string =>
		service
			? `${machine} has received the password for ${registry} with a task of ${service}.`
			: `${machine} is logged in to ${registry}.`,
	userSentence: (service: string, registry: string, hasLogin: boolean): string =>
		`${registry} needs a password, and the service ${service} ${hasLogin ? 'has' : "doesn't have"} it.`,
	head: ['Image', 'Where', 'Digest']
};

export const imageEvents: Pick<
	Sentences,
	'image.list' | 'image.login' | 'image.private' | 'image.registry' | 'image.transfer'
> = {
	'image.list': ({ where, images }) => `${where} has ${count(images.length, 'image')}`,
	'image.login': ({ where, registry, isLoggedIn }) => `${where} logged ${isLoggedIn ? 'in to' : 'out of'} ${registry}`,
	'image.private': ({ where, registry }) => `${where} looked for an image in ${registry}, which needs a password`,
	'image.registry': ({ images }) => `the registry has ${count(images.length, 'tag')}`,
	'image.transfer': ({ where, how, image }) =>
		`${where} ${how} ${imageName(image)} (digest ${shortDigest(image)}) ${how === 'pushed' ? 'to' : 'from'} the registry`
};
