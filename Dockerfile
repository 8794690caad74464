# The image has the layout of Alertmanager's: /bin/alertmanager and /bin/amtool, the tools of BusyBox, the configuration in /etc/alertmanager,
# and the state in /alertmanager. Arguments are flags of the server. It runs as user 1000, and writes only to /alertmanager.

# The tag has no patch level, so that `docker build --pull` gets the security releases of Node.js.
FROM node:26-bookworm-slim AS build
WORKDIR /build
# Packages come first, so their layer is rebuilt only when the lock file changes.
COPY package.json package-lock.json .npmrc ./
COPY scripts scripts
RUN sh scripts/setup packages
COPY tsconfig.json lingui.config.ts vite.config.ts vite.server.config.ts ./
COPY src src
RUN npm run build
# Not needed at run time: source maps.
RUN find dist -name '*.map' -delete
COPY bin /app/bin
COPY scripts/health-check.mjs /app/scripts/
COPY LICENSE NOTICE package.json /app/
COPY config/alertmanager.schema.json config/alertmanager.yml /app/config/
COPY docs/reference/openapi.gen.json /app/docs/reference/
# Files keep the permissions that they have in the clone, which depend on its owner's umask.
RUN mv dist /app/dist && chmod +x /app/bin/tocsin && chmod -R u=rwX,go=rX /app

FROM node:26-bookworm-slim
LABEL org.opencontainers.image.title="Tocsin" \
      org.opencontainers.image.description="A drop-in replacement for Prometheus Alertmanager" \
      org.opencontainers.image.licenses="Apache-2.0"
ENV NODE_ENV=production
# Health checks use wget, and scripts expect what else BusyBox has. A private authority in /etc/ssl/certs adds to the public ones.
RUN apt-get update -qq \
 && apt-get install -qq --yes --no-install-recommends busybox ca-certificates >/dev/null \
 && rm -rf /var/lib/apt/lists \
 && for tool in $(busybox --list); do command -v "$tool" >/dev/null || ln -s /bin/busybox "/bin/$tool"; done
# A new volume must also work for Alertmanager's user, 65534.
RUN install --directory --owner=1000 --group=1000 /etc/alertmanager /app/.cache \
 && install --directory --owner=1000 --group=1000 --mode=777 /alertmanager \
 && for link in /usr/local/bin/tocsin /bin/alertmanager /bin/amtool; do ln -s /app/bin/tocsin "$link"; done
COPY --from=build /app /app
COPY --from=build --chown=1000:1000 /app/config/alertmanager.yml /etc/alertmanager/alertmanager.yml
# A number, which Kubernetes needs to verify that it is not root.
USER 1000:1000
# Fills the compile cache, which speeds up every start: the server loads all of its code before it misses its configuration. That error
# is expected, and so hidden. The cache is read-only afterwards.
RUN ! alertmanager --config.file=missing --storage.path=/tmp/none 2>/dev/null \
 && amtool check-config /etc/alertmanager/alertmanager.yml \
 && chmod -R a-w /app/.cache
WORKDIR /alertmanager
VOLUME /alertmanager
EXPOSE 9093
HEALTHCHECK --interval=10s --timeout=5s --start-period=20s CMD ["node", "/app/scripts/health-check.mjs"]
ENTRYPOINT ["/bin/alertmanager"]
CMD ["--config.file=/etc/alertmanager/alertmanager.yml", "--storage.path=/alertmanager"]
