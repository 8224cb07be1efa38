import type { ImageSource } from '../../engine/images/source.ts';
import { registryImage } from '../registry/image.ts';
import { traefikImage } from '../traefik/image.ts';
import { votingImage } from '../voting/image.ts';
import { wordpressImage } from '../wordpress/image.ts';

/** Each of them only changes the images of its own names. */
const APPLICATIONS = [registryImage, traefikImage, votingImage, wordpressImage];

/**
 * Gives an image the programs of its application, if we simulate that.
 * @param name as people write it, without a tag
 */
export function withApplication(name: string, image: ImageSource): ImageSource {
	return APPLICATIONS.reduce((result, change) => change(name, result) ?? result, image);
}
