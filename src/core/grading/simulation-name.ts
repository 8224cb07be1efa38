/**
 * Identifies the simulation's behaviour. Each graded attempt stores this name. If an attempt with another name misses a
 * goal on replay, grading puts that down to the update instead of blaming the learner.
 *
 * Choose a new name, such as the package's version, whenever the same inputs can lead to another result. Keep it for
 * comments, renames and moves, and never reuse an old one. The lesson tests fail if a trace changes under the same name
 * (test/course/traces.txt).
 */
export const SIMULATION_NAME = '1.23.0';
