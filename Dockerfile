# The panel in a container, for `docker compose up` in a clone. ./package makes the same image without a container engine.
# Context: the repository. build/pin-images writes the images' digests.
FROM mcr.microsoft.com/dotnet/sdk:11.0.100-resolute@sha256:65f3c7c6a25a239ab3e6719f2896147e7b68242ff2d8818dd70498bde6ef8bea AS build
WORKDIR /source
COPY . .
# The programs for hosts are made of Debian's packages.
ARG DEBIAN_MIRROR=
RUN export CLUSTERPANEL_LAB_MIRROR="$DEBIAN_MIRROR" && build/balancer --yes && build/tools --yes
RUN case $(dpkg --print-architecture) in amd64) runtime=x64 ;; *) runtime=arm64 ;; esac && \
    dotnet publish src/Web -c Release --nologo -v quiet -p:RestoreLockedMode=true -p:RunAnalyzers=false -p:PackageRuntime=linux-$runtime \
    -o /panel

FROM ubuntu:26.04@sha256:da6fc2be547864451aa253836dd926da33623312df4a9a243e35dc877c378a78
RUN apt-get update \
    && apt-get install -y --no-install-recommends ca-certificates libgssapi-krb5-2 libssl3t64 libstdc++6 tzdata tzdata-legacy \
    && rm -rf /var/lib/apt/lists/* && install -d -o 10001 -g 10001 -m 700 /data
COPY --from=build /panel /panel
USER 10001:10001
VOLUME /data
EXPOSE 8443
ENTRYPOINT ["/panel/ClusterPanel.Web"]
