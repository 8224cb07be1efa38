/** The JSON file in which the build lists the assets that a post's panel can load. In a copy for posts, it lists the files that the next copy may delete. */
export const POST_ASSETS = 'post-assets.json';
