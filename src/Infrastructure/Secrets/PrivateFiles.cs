using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace ClusterPanel.Infrastructure.Secrets;

/// <summary>Creates files that only the panel's user can access.</summary>
internal static class PrivateFiles
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    public static void CreateDirectory(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(path);
        }
        else
        {
            Directory.CreateDirectory(path, OwnerOnly | UnixFileMode.UserExecute);
        }
    }

    /// <summary>Creates an empty file. Does not open an existing one.</summary>
    public static void CreateEmptyIfMissing(string path)
    {
        // Closing any handle of an existing file would release SQLite's own locks in this process (fcntl(2)).
        if (!File.Exists(path))
        {
            try
            {
                CreateNew(path).Dispose();
            }
            catch (IOException) when (File.Exists(path))
            {
                // Another process was faster.
            }
        }
    }

    /// <exception cref="IOException">Another process has opened the file.</exception>
    public static FileStream OpenExclusively(string path) => Open(path, FileMode.OpenOrCreate);

    /// <exception cref="IOException">The file exists already.</exception>
    public static FileStream CreateNew(string path) => Open(path, FileMode.CreateNew);

    /// <summary>Writes a file. Renaming is atomic, so a killed panel leaves either the old text or the new one.</summary>
    public static void Replace(string path, string text)
    {
        var temporary = path + ".new";
        File.Delete(temporary);
        using (var file = CreateNew(temporary))
        {
            file.Write(Encoding.UTF8.GetBytes(text));
            file.Flush(flushToDisk: true);
        }

        File.Move(temporary, path, overwrite: true);
    }

    /// <summary>Gives a file to the owner of <paramref name="other"/>.</summary>
    /// <exception cref="IOException">The owner cannot be changed.</exception>
    /// <exception cref="UnauthorizedAccessException">
    /// The other file belongs to another user, and this user may not change owners.
    /// </exception>
    public static void GiveToOwnerOf(string other, string path)
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        if (!Environment.IsPrivilegedProcess)
        {
            // .NET cannot read a file's owner, but only the owner may set the mode.
            File.SetUnixFileMode(other, File.GetUnixFileMode(other));
            return;
        }

        try
        {
            using var chown = Process.Start("chown", [$"--reference={other}", path]);
            chown.WaitForExit();
            if (chown.ExitCode != 0)
            {
                throw new IOException($"chown ended with {chown.ExitCode}");
            }
        }
        catch (Win32Exception e)
        {
            throw new IOException($"chown: {e.Message}", e);
        }
    }

    /// <summary>Makes renamed files in a directory survive a power failure, see fsync(2). .NET cannot open directories.</summary>
    public static void FlushDirectory(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        using var directory = new SafeFileHandle(OpenReadOnly(Encoding.UTF8.GetBytes(path + "\0"), 0), ownsHandle: true);
        if (directory.IsInvalid)
        {
            throw new IOException($"{path}: {Marshal.GetLastPInvokeErrorMessage()}");
        }

        RandomAccess.FlushToDisk(directory);
    }

    [DllImport("libc", EntryPoint = "open", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int OpenReadOnly(byte[] path, int flags);

    private static FileStream Open(string path, FileMode mode)
    {
        var options = new FileStreamOptions
        {
            Mode = mode,
            Access = FileAccess.ReadWrite,
            Share = FileShare.None,
        };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = OwnerOnly;
        }

        return new FileStream(path, options);
    }
}
