# The site, served by nginx. docs/publishing.md says how to deploy it.
FROM node:26-slim AS build
WORKDIR /swarmlab
COPY package.json package-lock.json ./
RUN npm ci --ignore-scripts --no-audit
COPY . .
# The site's address, for oEmbed. It's optional.
ARG SWARMLAB_URL
# The repository on GitHub, for "Report a problem" and "Edit this step". It's optional too.
ARG SWARMLAB_REPOSITORY
RUN npm run build && if [ -d versions ]; then cp -R versions/. dist; fi

FROM nginx:1.30-alpine
COPY deploy/nginx.conf /etc/nginx/conf.d/default.conf
COPY --from=build /swarmlab/dist /usr/share/nginx/html
