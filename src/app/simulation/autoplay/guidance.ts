export { isOffered, leftOver, waitsUntil } from '../../../core/lesson/guide/left-over.ts';
export { missingRepairs } from '../../../core/lesson/guide/missing-actions.ts';
