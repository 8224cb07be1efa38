export {
	doubtsAt,
	firstEarlyAction,
	lookAheadKey,
	needsRuns,
	obstacleIn,
	overrulesNote
} from '../../../core/lesson/guide/obstacle.ts';
export { forecastsOf } from './forecasts.svelte.ts';
