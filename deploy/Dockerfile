# The image for every Trivet node. deploy/container/run lists its commands. Build it from the repository root:
#   docker build -t trivet -f deploy/Dockerfile .

FROM maven:3.9.16-eclipse-temurin-25-noble AS build
WORKDIR /build
# A build without sources downloads all dependencies into a layer that stays cached until a pom changes.
COPY pom.xml ./
COPY common/pom.xml common/
COPY deploy/certificates/pom.xml deploy/certificates/
COPY deploy/embedded-postgres/pom.xml deploy/embedded-postgres/
COPY worker-verticle/pom.xml worker-verticle/
COPY controller-verticle/pom.xml controller-verticle/
COPY deploy/pom.xml deploy/
COPY client/pom.xml client/
COPY cli/pom.xml cli/
COPY integrations/junit5/pom.xml integrations/junit5/
COPY integrations/shared-data/pom.xml integrations/shared-data/
COPY integrations/shedlock/pom.xml integrations/shedlock/
COPY deploy/client-test/pom.xml deploy/client-test/
COPY testing/benchmark/pom.xml testing/benchmark/
COPY deploy/k8s-test/pom.xml deploy/k8s-test/
RUN mvn -B -q -pl deploy -am package -DskipTests
COPY common/src common/src
COPY deploy/certificates/src deploy/certificates/src
COPY deploy/embedded-postgres/src deploy/embedded-postgres/src
COPY worker-verticle/src worker-verticle/src
COPY controller-verticle/src controller-verticle/src
COPY deploy/src deploy/src
# Trivet's jars get their own small layer. The image does not need the embedded PostgreSQL.
RUN mvn -B -q -pl deploy -am package -DskipTests \
 && mkdir own \
 && mv deploy/target/trivet.jar deploy/target/lib/common-*.jar deploy/target/lib/*-verticle-*.jar own/ \
 && mv deploy/target/lib/certificates-*.jar own/ \
 && rm deploy/target/lib/embedded-postgres*.jar deploy/target/lib/xz-*.jar

# Make the files readable for every user, regardless of their permissions in the checkout.
COPY deploy/container/ LICENSE NOTICE container/
RUN chmod -R a+rX container

FROM eclipse-temurin:25.0.5_8-jre-noble
# The health checks and the preStop hook need curl, which the base image lacks.
RUN apt-get update -qq \
 && apt-get install -y -qq --no-install-recommends curl \
 && rm -rf /var/lib/apt/lists/*
# A new volume takes its owner from the directory that it is mounted on.
RUN install -d -o 10001 -g 10001 /secrets /secrets/certs /secrets/certs/node /secrets/postgres /secrets/users
WORKDIR /trivet
COPY --from=build /build/deploy/target/lib/ lib/
COPY --from=build /build/own/ own/
COPY --from=build /build/container/ ./
# The user needs no name or home directory. A node writes only to /tmp.
USER 10001:10001
EXPOSE 8000 5701
HEALTHCHECK --interval=5s --timeout=4s --start-period=300s --retries=2 \
  CMD ["/trivet/request", "/health/ready", "-f", "-m", "3", "-o", "/dev/null"]
ENTRYPOINT ["/trivet/run"]
