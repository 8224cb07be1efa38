// A world with all its late parts (sim/late.ts), for everybody who has no reason to wait for them.
import { classicSoftware } from '../classic/late.ts';
import * as classic from '../classic/software.ts';
import * as commands from '../docker/commands/tree.ts';
import { allCommands, oldClient } from '../docker/late.ts';
import * as old from '../docker/v1.12/main.ts';
import * as images from '../engine/public-images/catalog.ts';
import { publicImages } from '../engine/registry/registry.ts';
import * as programs from '../shell/programs/all-programs.ts';
import { allPrograms } from '../shell/programs/table.ts';
import './first-command.ts';

allCommands.provide(commands);
allPrograms.provide(programs);
publicImages.provide(images);
oldClient.provide(old);
classicSoftware.provide(classic);

export * from './world.ts';
