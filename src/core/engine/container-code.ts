// Entry point of the lazy module `containerModule` (see daemon/lazy.ts).
export { ContainerApi } from './containers/api.ts';
export { ContainerLifecycle } from './containers/lifecycle.ts';
export { ContainerNetworking } from './containers/networking.ts';
export { pruneImages, removeImage } from './images/delete.ts';
export { ImagePulls } from './images/pull.ts';
export { pushImage } from './images/push.ts';
export { ImageFactory } from './images/image-factory.ts';
export { ContainerInstance } from './runtime/container-instance.ts';
export { controllerOf } from './tasks/controller.ts';
export { ROUTES } from '../api/all-routes.ts';
