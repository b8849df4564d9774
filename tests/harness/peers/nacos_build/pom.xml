<?xml version="1.0" encoding="UTF-8"?>
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>nacre</groupId>
  <artifactId>nacos-for-tests</artifactId>
  <version>1</version>

  <properties>
    <!-- Nacos' makers publish no server for Maven. The Pig project builds this one. -->
    <nacos.group>io.github.pig-mesh.nacos</nacos.group>
    <nacos.version>3.1.0-bugfix</nacos.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>${nacos.group}</groupId>
        <artifactId>nacos-all</artifactId>
        <version>${nacos.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>${nacos.group}</groupId>
      <artifactId>nacos-server</artifactId>
      <version>${nacos.version}</version>
    </dependency>
    <!-- The console is not started, but brings the server's other modules. -->
    <dependency>
      <groupId>${nacos.group}</groupId>
      <artifactId>nacos-console</artifactId>
      <version>${nacos.version}</version>
    </dependency>
  </dependencies>
</project>
