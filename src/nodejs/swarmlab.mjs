#!/usr/bin/env node
// Forwards to ../cli/swarmlab.mjs. In clones first used at version 0.2.0, npx still has a cached link to this path.
import '../cli/swarmlab.mjs';
