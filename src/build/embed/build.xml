<?xml version="1.0" encoding="UTF-8"?>
<!-- Packs akkad-embed from what the main build has made. pom.xml runs it, with the properties that it uses. -->
<project name="akkad-embed" default="pack">
  <property name="out" location="${project.build.directory}/embed" />
  <property name="jar" location="${out}/content" />
  <property name="inside" location="${jar}/META-INF/akkad" />
  <!-- Without its zone: a zip entry holds local time, and must be the same everywhere. -->
  <loadresource property="moment">
    <string value="${project.build.outputTimestamp}" />
    <filterchain>
      <deletecharacters chars="Z" />
    </filterchain>
  </loadresource>

  <!-- The same files give the same bytes. -->
  <macrodef name="pack">
    <attribute name="from" />
    <attribute name="to" />
    <element name="attributes" optional="true" />
    <sequential>
      <jar destfile="@{to}" modificationtime="${moment}">
        <manifest>
          <attribute name="Created-By" value="akkad" />
          <attributes />
        </manifest>
        <sort>
          <fileset dir="@{from}" />
        </sort>
      </jar>
    </sequential>
  </macrodef>

  <target name="engine">
    <delete dir="${out}" />
    <!-- Stored: the outer jar then compresses across classes, which gives a smaller download. -->
    <zip destfile="${inside}/akkad.jar" compress="false" modificationtime="${moment}">
      <zipfileset src="${project.build.directory}/akkad.jar"
          excludes="dev/akkad/tools/backup/** dev/akkad/tools/daemon/** dev/akkad/tools/follow/**
            dev/akkad/tools/pki/** dev/akkad/tools/setup/**
            dev/akkad/machine/wire/pb/backuppb/** dev/akkad/api/console/playground/** dev/akkad/api/console/*.ts
            dev/akkad/api/console/lib/** dev/akkad/api/console/stories/** dev/akkad/server/tracing/**" />
      <!-- Simulated worlds run on the simulator. -->
      <zipfileset src="${project.build.directory}/akkad-sim.jar" includes="dev/akkad/sim/**"
          excludes="dev/akkad/sim/cli/**" />
    </zip>
    <copy todir="${out}/engine">
      <fileset dir="${project.build.outputDirectory}" includes="dev/akkad/sim/engine/**" />
      <fileset dir="${basedir}/src/build/embed/engine" />
    </copy>
    <pack from="${out}/engine" to="${inside}/akkad-engine.jar" />
    <copy todir="${inside}">
      <!-- Only the engine uses these, so the server's lib lacks them. -->
      <file file="${org.ow2.asm:asm:jar}" />
      <file file="${org.ow2.asm:asm-commons:jar}" />
      <file file="${org.ow2.asm:asm-tree:jar}" />
      <fileset dir="${project.build.directory}/lib">
        <!-- Members of one JVM need no remoting. -->
        <exclude name="akka-cluster*" />
        <exclude name="akka-coordination*" />
        <exclude name="akka-distributed-data*" />
        <exclude name="akka-persistence-query*" />
        <exclude name="akka-pki*" />
        <exclude name="akka-remote*" />
        <exclude name="akka-stream*" />
        <exclude name="agrona*" />
        <exclude name="asn-one*" />
        <exclude name="reactive-streams*" />
        <exclude name="ssl-config*" />
        <!-- Native code. -->
        <exclude name="leveldbjni*" />
        <exclude name="netty*epoll*" />
        <exclude name="netty-tcnative*" />
        <!-- Only the server and its tools use these. -->
        <exclude name="logback*" />
        <exclude name="snakeyaml*" />
        <!-- Never loaded. -->
        <exclude name="*_annotations*" />
        <exclude name="j2objc*" />
        <exclude name="jackson-datatype*" />
        <exclude name="jackson-module-scala*" />
        <exclude name="jsr305*" />
        <exclude name="listenablefuture*" />
        <exclude name="paranamer*" />
      </fileset>
    </copy>
    <java classname="dev.akkad.build.JarIndex" classpath="${project.build.outputDirectory}" fork="true"
        failonerror="true">
      <arg value="${project.version}" />
      <arg file="${inside}" />
    </java>
  </target>

  <target name="licences" depends="engine" unless="embed.local">
    <loadfile property="index" srcfile="${inside}/index.txt" />
    <xslt in="${project.build.directory}/bom.xml" out="${inside}/bom.cdx.xml" style="src/build/bom.xsl">
      <param name="packed" expression="${index}" />
      <param name="name" expression="akkad-embed" />
      <param name="akka-protobuf" expression="${akka-protobuf.version}" />
      <param name="type" expression="library" />
      <param name="version" expression="${project.version}" />
      <param name="group" expression="${akkad.embed.group}" />
    </xslt>
    <xslt in="${inside}/bom.cdx.xml" out="${inside}/THIRD-PARTY.txt" style="src/build/licences.xsl" />
  </target>

  <target name="javadoc" depends="engine" unless="embed.local">
    <pack from="${project.build.directory}/reports/apidocs" to="${out}/akkad-embed-javadoc.jar" />
  </target>

  <target name="pack" depends="licences, javadoc">
    <copy todir="${jar}/META-INF">
      <filelist dir="${basedir}" files="LICENSE NOTICE" />
      <filelist dir="${basedir}/deploy" files="licences/asm.txt licences/protobuf.txt" />
    </copy>
    <copy todir="${jar}">
      <fileset dir="${project.build.outputDirectory}" includes="dev/akkad/embed/**" />
      <fileset dir="${basedir}/src/build/embed/api" />
    </copy>
    <pack from="${jar}" to="${out}/akkad-embed.jar">
      <attributes>
        <!-- No module-info: an explicit module cannot read the class path, where Surefire puts JUnit's launcher. -->
        <attribute name="Automatic-Module-Name" value="dev.akkad.embed" />
        <attribute name="Implementation-Version" value="${project.version}" />
      </attributes>
    </pack>
    <pack from="${project.build.sourceDirectory}" to="${out}/akkad-embed-sources.jar" />
    <copy file="${basedir}/src/build/embed/pom.xml" tofile="${out}/akkad-embed.pom">
      <filterset>
        <filter token="group" value="${akkad.embed.group}" />
        <filter token="version" value="${project.version}" />
        <filter token="url" value="${akkad.url}" />
        <filter token="git" value="${akkad.git}" />
      </filterset>
    </copy>
  </target>
</project>
