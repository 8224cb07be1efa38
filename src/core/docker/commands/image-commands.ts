import '../rare-flag-types.ts';
import type { Command } from '../command.ts';
import { ls as imageLs } from './image/ls.ts';
import { pull as imagePull } from './image/pull.ts';
import { push as imagePush } from './image/push.ts';
import { rm as imageRm } from './image/rm.ts';
import { tag as imageTag } from './image/tag.ts';
import { login } from './login.ts';
import { logout } from './logout.ts';

/** The everyday commands for images and registries. */
export const IMAGE_COMMANDS: readonly Command[] = [imageLs, imagePull, imagePush, imageRm, imageTag, login, logout];
