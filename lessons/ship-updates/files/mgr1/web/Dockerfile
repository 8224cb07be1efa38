FROM nginx:1.30-alpine
COPY default.conf /etc/nginx/conf.d/
COPY load-prices.sh /docker-entrypoint.d/40-load-prices.sh
RUN chmod +x /docker-entrypoint.d/40-load-prices.sh
COPY index.html /usr/share/nginx/html/
ARG OFFER
RUN sed -i "s/OFFER/$OFFER/" /usr/share/nginx/html/index.html
