/** Size limits for the stacks that the drill accepts. See docs/reference/limits.md. */
export const DRILL_LIMITS = { characters: 200_000, services: 50, replicas: 200 } as const;

export type DrillLimits = typeof DRILL_LIMITS;
