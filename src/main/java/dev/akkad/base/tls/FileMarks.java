package dev.akkad.base.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Detects changes of files by modification time, size and inode. Follows symbolic links. */
record FileMarks(List<Object> marks) {
    static FileMarks of(List<Path> files) {
        List<Object> marks = new ArrayList<>();
        for (Path file : files) {
            try {
                BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
                marks.add(Arrays.asList(found.lastModifiedTime(), found.size(), found.fileKey()));
            } catch (IOException e) {
                marks.add("unreadable");
            }
        }
        return new FileMarks(marks);
    }
}
