import type { ImageSource } from '../images/source.ts';
import { registryImage } from '../programs/registry/image.ts';
import { traefikImage } from '../programs/traefik/image.ts';
import { votingImage } from '../programs/voting/image.ts';
import { wordpressImage } from '../programs/wordpress/image.ts';

/** Each of them only changes the images of its own names. */
const APPLICATIONS = [registryImage, traefikImage, votingImage, wordpressImage];

/**
 * Gives an image the programs of its application, if we simulate that.
 * @param name as people write it, without a tag
 */
export function withApplication(name: string, image: ImageSource): ImageSource {
	return APPLICATIONS.reduce((result, change) => change(name, result) ?? result, image);
}
