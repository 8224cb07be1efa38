import { Late } from '../sim/late.ts';
import type { createObjects } from './cluster/objects.ts';
import type { ContainerApi } from './containers/api.ts';
import type { CONTAINERS } from './containers/container-software.ts';
import type { createDaemonApi } from './daemon/api.ts';
import type {
	imageHistory,
	imageSummary,
	inspectImage,
	listImages,
	pruneImages,
	pushImage,
	removeImage
} from './images/requests.ts';
import type { ImageWorkshop } from './images/workshop.ts';
import type { describeMachine } from './tasks/describe.ts';

/** What answers requests: `daemon/api.ts`. */
export const daemonApi = new Late<typeof createDaemonApi>('the API of Docker');

/** What answers requests about single containers: `containers/api.ts`. */
export const containerRequests = new Late<typeof ContainerApi>('the API of Docker');

/** What makes images of containers and archives: `images/workshop.ts`. */
export const imageWorkshop = new Late<typeof ImageWorkshop>('the API of Docker');

/** The API for services and everything else that people put into a swarm: `cluster/objects.ts`. */
export const clusterObjects = new Late<typeof createObjects>('the API of Docker');

/** What containers need to run: `containers/container-software.ts`. It's there once the first one is created. */
export const containerSoftware = new Late<typeof CONTAINERS>('the software of containers');

/** What images are asked for, besides being pulled: `images/requests.ts`. */
export interface ImageRequests {
	readonly imageHistory: typeof imageHistory;
	readonly imageSummary: typeof imageSummary;
	readonly inspectImage: typeof inspectImage;
	readonly listImages: typeof listImages;
	readonly pruneImages: typeof pruneImages;
	readonly pushImage: typeof pushImage;
	readonly removeImage: typeof removeImage;
}
export const imageRequests = new Late<ImageRequests>('the API of Docker');

/** What a machine in a swarm needs: `tasks/describe.ts`. Its tasks come with the containers. */
export const taskSoftware = new Late<typeof describeMachine>('swarm mode');
