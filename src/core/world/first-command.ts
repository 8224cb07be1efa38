// The late parts that every first command needs. They come together: once a line has been parsed, all of them are there.
import { forEachChild, parse } from 'unbash';
import { dockerClient } from '../docker/late.ts';
import { clientProgram } from '../docker/main.ts';
import { createDaemonApi } from '../engine/daemon/api.ts';
import { daemonApi } from '../engine/daemon/late.ts';
import { shellParser } from '../shell/parse.ts';
import { createSwarm } from '../swarm/membership/membership.ts';
import { swarmMode } from '../swarm/membership/outsider.ts';

shellParser.provide({ parse, forEachChild });
dockerClient.provide({ clientProgram });
daemonApi.provide({ createDaemonApi });
swarmMode.provide({ createSwarm });
