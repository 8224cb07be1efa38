import type { Route } from './route.ts';
import { archiveRoutes } from './routes/archives.ts';
import { containerRoutes } from './routes/containers.ts';
import { distributionRoutes } from './routes/distribution.ts';
import { secretAndConfigRoutes } from './routes/secrets-configs.ts';
import { imageRoutes } from './routes/images.ts';
import { networkRoutes } from './routes/networks.ts';
import { nodeRoutes } from './routes/nodes.ts';
import { serviceRoutes } from './routes/services.ts';
import { swarmRoutes } from './routes/swarm.ts';
import { systemRoutes } from './routes/system.ts';
import { taskRoutes } from './routes/tasks.ts';
import { unmodelledRoutes } from './routes/unmodelled.ts';
import { volumeRoutes } from './routes/volumes.ts';

/** All API routes, including those that only return a "not simulated" error. */
export const ROUTES: readonly Route[] = [
	...systemRoutes,
	...containerRoutes,
	...archiveRoutes,
	...imageRoutes,
	...distributionRoutes,
	...networkRoutes,
	...volumeRoutes,
	...swarmRoutes,
	...nodeRoutes,
	...serviceRoutes,
	...taskRoutes,
	...secretAndConfigRoutes,
	...unmodelledRoutes
];
