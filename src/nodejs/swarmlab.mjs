#!/usr/bin/env node
// In clones of version 0.2.0, npx keeps a link to this path, even after an update. The command is in ../cli.
import '../cli/swarmlab.mjs';
