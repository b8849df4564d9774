<?xml version="1.0" encoding="UTF-8"?>
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>nacre</groupId>
  <artifactId>interop-skills</artifactId>
  <version>1</version>

  <properties>
    <!-- Both are set by the caller; nothing is built inside the source tree. -->
    <nacos.client.version>3.2.1-2026.03.30</nacos.client.version>
    <interop.build>${java.io.tmpdir}/nacre-interop-java-skills</interop.build>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.alibaba.nacos</groupId>
      <artifactId>nacos-client</artifactId>
      <version>${nacos.client.version}</version>
    </dependency>
    <dependency>
      <groupId>com.alibaba.nacos</groupId>
      <artifactId>nacos-maintainer-client</artifactId>
      <version>${nacos.client.version}</version>
    </dependency>
    <!-- For the log of a test that fails. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <version>2.0.20</version>
    </dependency>
  </dependencies>

  <build>
    <directory>${interop.build}</directory>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
      </plugin>
    </plugins>
  </build>
</project>
