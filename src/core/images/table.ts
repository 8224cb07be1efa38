import type { ImageSource } from '../engine/images/source.ts';
import type { Application } from './application.ts';
import { BASE_IMAGES } from './base-images.ts';
import type { ImageFacts } from './catalog/facts.ts';
import { HAPROXY } from './haproxy/image.ts';
import { HTTPD } from './httpd/image.ts';
import { MONGO } from './mongo/image.ts';
import { MYSQL } from './mysql/image.ts';
import { NGINX } from './nginx/image.ts';
import { POSTGRES } from './postgres/image.ts';
import { RABBITMQ } from './rabbitmq/image.ts';
import { REDIS } from './redis/image.ts';
import { REGISTRY } from './registry/image.ts';
import { SCRIPTED } from './scripted/scripted-image.ts';
import { TRAEFIK } from './traefik/image.ts';
import { TU_DEMO } from './tu-demo/image.ts';
import { VISUALIZER } from './visualizer/image.ts';
import { VOTING } from './voting/image.ts';
import { WHOAMI } from './whoami/image.ts';
import { WORDPRESS } from './wordpress/image.ts';

/** The simulated applications, keyed by folder name. README.md explains how to add one. */
export const APPLICATIONS = {
	haproxy: HAPROXY,
	httpd: HTTPD,
	mongo: MONGO,
	mysql: MYSQL,
	nginx: NGINX,
	postgres: POSTGRES,
	rabbitmq: RABBITMQ,
	redis: REDIS,
	registry: REGISTRY,
	scripted: SCRIPTED,
	traefik: TRAEFIK,
	'tu-demo': TU_DEMO,
	visualizer: VISUALIZER,
	voting: VOTING,
	whoami: WHOAMI,
	wordpress: WORDPRESS
} satisfies Record<string, Application>;

/** The built-in images, which are available without loading the catalog. */
export const IMAGES: readonly ImageSource[] = [
	...BASE_IMAGES,
	...Object.values(APPLICATIONS).flatMap(({ images = [] }) => images)
];

/** Returns the catalog entry of the application that simulates this image, or undefined if there is none. */
export function applicationOf({ name, like = name }: ImageFacts): Application['catalog'] {
	return Object.values(APPLICATIONS).find(({ catalog }) => catalog?.names.includes(like))?.catalog;
}
